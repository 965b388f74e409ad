"""The messages of the wire protocol, for `Client.send_frame` and for metrics.

`scripts/python.sh generate` writes the other modules of this package.
"""

from .admin_pb2 import *
from .application_pb2 import *
from .authority_pb2 import *
from .call_pb2 import *
from .card_pb2 import *
from .connection_pb2 import *
from .file_pb2 import *
from .gateway_pb2 import *
from .input_pb2 import *
from .journal_pb2 import *
from .kv_pb2 import *
from .live_pb2 import *
from .messaging_pb2 import *
from .progress_pb2 import *
from .schedule_pb2 import *
from .task_pb2 import *
