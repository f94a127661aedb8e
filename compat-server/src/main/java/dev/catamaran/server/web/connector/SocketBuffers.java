package dev.catamaran.server.web.connector;

import java.nio.ByteBuffer;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** A connection's buffers: none for reading, and one for writing that a parked poll gives up. */
final class SocketBuffers extends SocketBufferHandler {

    private static final int WRITE_BYTES = 4 << 10;

    private volatile SocketBufferHandler writing = new SocketBufferHandler(0, WRITE_BYTES, false);

    SocketBuffers() {
        super(0, 0, false);
    }

    /** Only between requests, when the buffer is empty. */
    void shrink() {
        writing = new SocketBufferHandler(0, 1, false);
    }

    void restore() {
        writing = new SocketBufferHandler(0, WRITE_BYTES, false);
    }

    @Override
    public void configureWriteBufferForWrite() {
        writing.configureWriteBufferForWrite();
    }

    @Override
    public void configureWriteBufferForRead() {
        writing.configureWriteBufferForRead();
    }

    @Override
    public boolean isWriteBufferWritable() {
        return writing.isWriteBufferWritable();
    }

    @Override
    public ByteBuffer getWriteBuffer() {
        return writing.getWriteBuffer();
    }

    @Override
    public boolean isWriteBufferEmpty() {
        return writing.isWriteBufferEmpty();
    }

    @Override
    public void reset() {
        writing.reset();
    }
}
