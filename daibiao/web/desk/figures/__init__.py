"""Pages that show figures, their breakdowns and the rows behind them."""
