"""Template tags and filters for components, lists and menus."""
