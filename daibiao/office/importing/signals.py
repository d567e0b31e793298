"""Let a higher layer write what came with an upload, such as news items, along with its tables.

Each signal is sent inside the transaction of the rows, so its receivers see them.
"""

from django.dispatch import Signal

# With `job`, after a preview's trial write. All that a receiver stores is rolled back.
job_tried = Signal()
# With `job`, `batch` and `by`, after the rows of a job are written.
job_written = Signal()
# With `batch` and `by`, before its rows are reverted. A receiver may raise Refused.
batch_undoing = Signal()
