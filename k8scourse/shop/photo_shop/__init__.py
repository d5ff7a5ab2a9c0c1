"""A small photo shop with three roles.

    visitors --> web --> albums --> volume
                  '----> Redis list <-- worker

The roles keep no state, and reach everything else through `interface.Environment`. Imports are relative, because the
image contains only this package.
"""
