"""The models and register declarations of funds, budgets, subsidies and bank cards."""
