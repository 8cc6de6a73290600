package io.hadron.control.tier;

import io.hadron.core.tier.Piece;

/** A piece, and the path of its pack. */
record PieceId(String file, Piece piece) {}
