"""Knowledge of table layouts that detection and execution share."""
