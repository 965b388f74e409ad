"""Completes what `help()` shows for a class of options."""


def inherit_options(child: type, parent: type) -> None:
    """Appends the attributes that the docstring of `parent` explains to that of `child`.

    A TypedDict has the keys of its parent, but `help()` shows nothing of the parent's docstring.
    """
    if child.__doc__ and parent.__doc__:  # Python's option -OO removes docstrings.
        child.__doc__ = child.__doc__.rstrip() + parent.__doc__.partition("Attributes:")[2]
