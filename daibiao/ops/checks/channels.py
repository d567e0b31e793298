"""Report message channels with internal addresses, which now need the operator's permission."""

from collections.abc import Iterator

from daibiao.core.notifications.addresses import is_internal_address
from daibiao.core.notifications.models import Channel
from daibiao.core.notifications.models.channels import CLOSED


def check_channels() -> Iterator[str]:
    for channel in Channel.objects.filter(is_on=True).select_related("township"):
        if channel.is_closed:
            yield f"{channel.township}的消息渠道“{channel}”：{CLOSED}。"
        elif is_internal_address(channel.address):
            yield (
                f"{channel.township}的消息渠道“{channel}”用的是单位内部的地址。"
                "确实要用的，请把它写进 DAIBIAO_INNER_CHANNELS；不认识的，请关掉这个渠道。"
            )
