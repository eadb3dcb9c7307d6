"""Converts a Whisper model from Hugging Face's safetensors to the file format of whisper.cpp.

Usage: convert_whisper.py DIRECTORY OUTPUT

The converter of whisper.cpp is not part of its package, and needs PyTorch. This one needs only Python.
"""

import json
import struct
import sys
from pathlib import Path

MAGIC = 0x67676D6C
FLOAT32, FLOAT16 = 0, 1

HEADER = [
    "vocab_size",
    "max_source_positions",
    "d_model",
    "encoder_attention_heads",
    "encoder_layers",
    "max_target_positions",
    "d_model",
    "decoder_attention_heads",
    "decoder_layers",
    "num_mel_bins",
]

# Applied in this order to each tensor's name.
RENAMES = {
    "model.": "",
    "layers": "blocks",
    "encoder.layer_norm": "encoder.ln_post",
    "final_layer_norm": "mlp_ln",
    "_layer_norm": "_ln",
    "layer_norm": "ln",
    "self_attn": "attn",
    "encoder_attn": "cross_attn",
    "q_proj": "query",
    "k_proj": "key",
    "v_proj": "value",
    "out_proj": "out",
    "fc1": "mlp.0",
    "fc2": "mlp.2",
    "embed_positions.weight": "positional_embedding",
    "embed_tokens": "token_embedding",
}


def integers(*values):
    return struct.pack(f"<{len(values)}i", *values)


def mel_filters(rows):
    yield integers(len(rows), len(rows[0]))
    for row in rows:
        yield struct.pack(f"<{len(row)}f", *row)


def vocabulary(ids):
    # Byte-level BPE writes a printable byte as itself, and the others as the characters from U+0100 on.
    unprintable = [*range(33), *range(127, 161), 173]
    to_bytes = {0x100 + index: byte for index, byte in enumerate(unprintable)}
    yield integers(len(ids))
    for token in sorted(ids, key=ids.get):
        yield integers(len(token)) + token.translate(to_bytes).encode("latin-1")


def tensor(name, shape, data):
    for old, new in RENAMES.items():
        name = name.replace(old, new)
    is_half = len(shape) > 1 and name.endswith(".weight")
    if is_half:
        data = struct.pack(f"<{len(data) // 4}e", *data.cast("f"))
    if ".conv" in name and name.endswith(".bias"):
        shape = [*shape, 1]
    return integers(len(shape), len(name), FLOAT16 if is_half else FLOAT32, *reversed(shape)) + name.encode() + data


def tensors(safetensors):
    start = 8 + int.from_bytes(safetensors[:8], "little")
    data = memoryview(safetensors)[start:]
    for name, entry in json.loads(safetensors[8:start]).items():
        if name.startswith("model."):
            if entry["dtype"] != "F32":
                sys.exit(f"Cannot convert {name}: its type is {entry['dtype']}, and only F32 is supported.")
            yield tensor(name, entry["shape"], data[slice(*entry["data_offsets"])])


def convert(directory, output):
    def read(name):
        return json.loads((directory / name).read_bytes())

    config = read("config.json")
    with output.open("wb") as file:
        file.write(integers(MAGIC, *(config[key] for key in HEADER), FLOAT16))
        file.writelines(mel_filters(read("preprocessor_config.json")["mel_filters"]))
        file.writelines(vocabulary(read("vocab.json")))
        file.writelines(tensors((directory / "model.safetensors").read_bytes()))


if __name__ == "__main__":
    convert(*map(Path, sys.argv[1:]))
