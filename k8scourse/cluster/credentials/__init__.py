"""Stops a user's real credentials where they enter: in the files that are added to the Sandbox, and in exports.

`screening.screen` is the only way in. It leaves out what `private_files` and `gitignore` recognize. In the rest,
`documents`, `templates` and `texts` replace values with the placeholders of `masks`, mostly because of their
`names`.
"""
