"""Contact households, visits, assistance plans and industry leaders."""
