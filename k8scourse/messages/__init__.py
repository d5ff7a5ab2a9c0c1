"""The one declaration of each message between the page and the kernel. js/src/messages.d.ts is derived from it.

A class whose name ends in `Requests` lists kinds of requests, each with the signature of its handler.
Annotate each variable that holds a message. Otherwise, its keys may not be checked.
"""
