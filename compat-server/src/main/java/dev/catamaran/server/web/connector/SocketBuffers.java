package dev.catamaran.server.web.connector;

import java.nio.ByteBuffer;
import org.apache.tomcat.util.net.SocketBufferHandler;

/** A connection's buffers: none for reading, and for writing that of its current processor. */
final class SocketBuffers extends SocketBufferHandler {

    private final SocketBufferHandler own = new SocketBufferHandler(0, 1, false);
    private volatile SocketBufferHandler writing = own;

    SocketBuffers() {
        super(0, 0, false);
    }

    void borrow(SocketBufferHandler lent) {
        writing = lent;
    }

    /** Empties the buffer, so that the rest of a failed answer reaches no other connection. */
    void giveBack() {
        SocketBufferHandler lent = writing;
        writing = own;
        lent.reset();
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
