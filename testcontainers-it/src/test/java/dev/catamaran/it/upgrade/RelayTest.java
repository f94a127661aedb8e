package dev.catamaran.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

class RelayTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void aCrashEndsTheConnectionsAndKeepsThePort() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 0, LOOPBACK);
                Relay relay = new Relay(List.of("127.0.0.1:" + server.getLocalPort()), 0)) {
            int port = Integer.parseInt(relay.addresses().get(0).replace("127.0.0.1:", ""));
            try (Socket client = new Socket(LOOPBACK, port);
                    Socket atServer = server.accept()) {
                client.getOutputStream().write(7);
                assertThat(read(atServer)).isEqualTo(7);

                relay.crash();

                assertThat(read(atServer)).isEqualTo(-1);
            }
            assertThatThrownBy(() -> new ServerSocket(port, 0, LOOPBACK).close())
                    .isInstanceOf(BindException.class);
            try (Socket late = new Socket(LOOPBACK, port)) {
                assertThat(read(late)).isEqualTo(-1);
            }
        }
    }

    private static int read(Socket socket) throws IOException {
        socket.setSoTimeout(30_000);
        return socket.getInputStream().read();
    }
}
