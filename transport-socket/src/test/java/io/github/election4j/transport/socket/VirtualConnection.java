/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.FrameReader;
import io.github.election4j.transport.socket.frame.Frames;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Channel;
import io.github.election4j.transport.socket.io.ChannelHandler;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A client on a {@link VirtualNetwork} that sends the given frames and records what it receives.
 */
final class VirtualConnection implements ChannelHandler {

  final List<Frame> received = new ArrayList<>();

  private final Channel channel;
  private final List<Frame> toSend;
  private final FrameReader reader = Frames.reader(1 << 20);
  private boolean connected;

  private VirtualConnection(Channel channel, List<Frame> toSend) {
    this.channel = channel;
    this.toSend = toSend;
  }

  /** Requires {@link VirtualNetwork#completeWrites}. */
  static VirtualConnection open(VirtualNetwork network, Member to, Frame... frames)
      throws IOException {
    Channel channel = network.newEventLoop("client").openChannel();
    VirtualConnection connection = new VirtualConnection(channel, List.of(frames));
    channel.register(connection);
    channel.connect(Address.parse(to.address()).literal().orElseThrow());
    return connection;
  }

  boolean isOpen() {
    return channel.isOpen();
  }

  List<Frame.Kind> receivedKinds() {
    return received.stream().map(Frame::kind).toList();
  }

  @Override
  public void onReady(boolean readable, boolean writable) throws IOException {
    if (connected) {
      read();
    } else if (channel.finishConnect()) {
      connected = true;
      for (Frame frame : toSend) {
        channel.write(ByteBuffer.wrap(frame.toBytes()));
      }
      channel.setInterest(true, false);
    }
  }

  private void read() throws IOException {
    ByteBuffer input = ByteBuffer.allocate(1 << 10);
    if (channel.read(input) < 0) {
      channel.close();
    }
    input.flip();
    while (input.hasRemaining()) {
      reader.next(input).ifPresent(received::add);
    }
  }

  @Override
  public void onError(Throwable error) {
    channel.close();
  }
}
