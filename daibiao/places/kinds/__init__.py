"""The model and register declaration of electoral districts."""
