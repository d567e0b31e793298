"""Detect phone audio formats by signature. Recordings are stored unchanged."""

from __future__ import annotations

import re
from dataclasses import dataclass

from daibiao.files.webm import AUDIO_TRACK, VIDEO_TRACK, read_track_types

# what a track of an MP4 file holds (ISO/IEC 14496-12, 8.4.3)
_VIDEO_TRACK = re.compile(rb"hdlr.{8}vide", re.DOTALL)
_AUDIO_TRACK = re.compile(rb"hdlr.{8}soun", re.DOTALL)


@dataclass(frozen=True)
class AudioFormat:
    ending: str
    media: str


M4A = AudioFormat(".m4a", "audio/mp4")
WEBM = AudioFormat(".webm", "audio/webm")
OGG = AudioFormat(".ogg", "audio/ogg")
MP3 = AudioFormat(".mp3", "audio/mpeg")
AMR = AudioFormat(".amr", "audio/amr")
WAV = AudioFormat(".wav", "audio/wav")
AAC = AudioFormat(".aac", "audio/aac")
MEDIA = {sound.ending: sound.media for sound in (M4A, WEBM, OGG, MP3, AMR, WAV, AAC)}
SIGNATURES = (
    (b"OggS", OGG),
    (b"ID3", MP3),
    (b"\xff\xfb", MP3),
    (b"\xff\xf3", MP3),
    (b"#!AMR", AMR),
    (b"\xff\xf1", AAC),
    (b"\xff\xf9", AAC),
)


def detect_audio_format(content: bytes) -> AudioFormat | None:
    """Return the audio format, or None. Video is refused: it may show people without consent."""
    if content[4:8] == b"ftyp":
        return M4A if _AUDIO_TRACK.search(content) and not _VIDEO_TRACK.search(content) else None
    if content[:4] == b"\x1aE\xdf\xa3":
        tracks = read_track_types(content)
        return WEBM if AUDIO_TRACK in tracks and VIDEO_TRACK not in tracks else None
    if content[:4] == b"RIFF" and content[8:12] == b"WAVE":
        return WAV
    return next((sound for signature, sound in SIGNATURES if content.startswith(signature)), None)
