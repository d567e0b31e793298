"""A workbook as pages: one for each register of each sheet, whatever shape it has there."""
