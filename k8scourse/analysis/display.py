"""Lets notebooks display analysis results without `analysis` depending on `views`."""

from functools import singledispatch


@singledispatch
def render_html(result: object) -> str:
    """Render *result* with the function that a module in `views` registered for its type.

    Raises:
        NotImplementedError: If that module has not been imported. IPython then displays the text form.
    """
    raise NotImplementedError(f"no HTML renderer is registered for {type(result).__name__}")


class Displayable:
    """A mixin for results that notebooks display as HTML."""

    __slots__ = ()

    def _repr_html_(self) -> str:
        return render_html(self)
