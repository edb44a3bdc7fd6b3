/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

/**
 * The codes that identify the message types in the wire format. A code never changes once it has
 * been released.
 */
final class MessageKind {

  static final int PRE_VOTE_REQUEST = 0x01;
  static final int VOTE_REQUEST = 0x02;
  static final int HEARTBEAT = 0x03;
  static final int TIMEOUT_NOW = 0x04;

  static final int PRE_VOTE_REPLY = 0x11;
  static final int VOTE_REPLY = 0x12;
  static final int HEARTBEAT_REPLY = 0x13;
  static final int TIMEOUT_NOW_REPLY = 0x14;

  static final int STATUS_REQUEST = 0x21;
  static final int RESIGN_REQUEST = 0x22;
  static final int TRANSFER_REQUEST = 0x23;
  static final int RESET_REQUEST = 0x24;
  static final int UPDATE_MEMBERS_REQUEST = 0x25;

  static final int PEERS_REQUEST = 0x26;

  static final int STATUS_REPLY = 0x31;
  static final int ORDER_REPLY = 0x32;
  static final int PEERS_REPLY = 0x33;

  static final int ENVELOPE = 0x41;

  private MessageKind() {}

  static int of(Message message) {
    return switch (message) {
      case PeerRequest.PreVoteRequest _ -> PRE_VOTE_REQUEST;
      case PeerRequest.VoteRequest _ -> VOTE_REQUEST;
      case PeerRequest.Heartbeat _ -> HEARTBEAT;
      case PeerRequest.TimeoutNow _ -> TIMEOUT_NOW;
      case PeerReply.PreVoteReply _ -> PRE_VOTE_REPLY;
      case PeerReply.VoteReply _ -> VOTE_REPLY;
      case PeerReply.HeartbeatReply _ -> HEARTBEAT_REPLY;
      case PeerReply.TimeoutNowReply _ -> TIMEOUT_NOW_REPLY;
      case ControlRequest.StatusRequest _ -> STATUS_REQUEST;
      case ControlRequest.ResignRequest _ -> RESIGN_REQUEST;
      case ControlRequest.TransferRequest _ -> TRANSFER_REQUEST;
      case ControlRequest.ResetRequest _ -> RESET_REQUEST;
      case ControlRequest.UpdateMembersRequest _ -> UPDATE_MEMBERS_REQUEST;
      case ControlRequest.PeersRequest _ -> PEERS_REQUEST;
      case ControlReply.StatusReply _ -> STATUS_REPLY;
      case ControlReply.OrderReply _ -> ORDER_REPLY;
      case ControlReply.PeersReply _ -> PEERS_REPLY;
    };
  }
}
