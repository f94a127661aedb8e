package dev.catamaran.registry.v2;

import com.caucho.hessian.io.Hessian2Input;
import com.caucho.hessian.io.Hessian2Output;
import dev.catamaran.registry.decode.DecodeException;
import dev.catamaran.registry.decode.PlainText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** One value as Hessian 2 bytes, without envelope (spec: jraft-groups 3.1.2). */
final class Hessian {

    /** Deepest nesting; the data needs 8. */
    static final int MAX_DEPTH = 32;

    /** Longest text in bytes; labels are as long as an HTTP form, which real servers bound. */
    static final int MAX_TEXT = 4 * 1024 * 1024;

    /** Longest body of a snapshot: more than a million instances. */
    static final int MAX_SNAPSHOT = 512 * 1024 * 1024;

    /**
     * How much of one value is taken.
     *
     * @param maxBytes longest input
     * @param maxElements most objects, maps, lists and plain values in it, all counted
     * @param maxMemory most bytes of heap that it may come to, its references unfolded
     */
    record Limits(int maxBytes, int maxElements, long maxMemory) {

        /**
         * A log entry's payload; a service with a thousand clusters needs a quarter of it. The same
         * on every machine: members must not differ in what they take from a log.
         */
        static final Limits PAYLOAD = new Limits(2 * 1024 * 1024, 200_000, 64 * 1024 * 1024);

        /**
         * A snapshot. An instance has some forty elements, 250 bytes on the disk and two thousand
         * on the heap until its record is made, a third of it afterwards: 150,000 fit into 512 MB.
         */
        static final Limits SNAPSHOT = snapshot(Runtime.getRuntime().maxMemory());

        /**
         * The limits of a snapshot in a process with such a heap, which must also hold the body and
         * the records that are made.
         */
        static Limits snapshot(long heap) {
            return new Limits((int) Math.min(MAX_SNAPSHOT, heap / 8), 50_000_000, heap / 2);
        }
    }

    private Hessian() {}

    /**
     * Reads one value. Objects become {@link WireObject}s of known types, maps and lists plain
     * ones; every other type is refused before anything of it is made.
     */
    static Object read(byte[] bytes, Limits limits, String where) {
        check(bytes, limits, where);
        return read(new Input(bytes, limits), limits, where);
    }

    /**
     * Reads a map entry by entry, which takes a third of the memory.
     *
     * @param reader makes something of each entry
     * @throws MapEntries.ReferenceException if a part refers to another one: read it whole then
     */
    static void readEntries(
            byte[] bytes, Limits limits, String where, BiConsumer<Object, Object> reader) {
        check(bytes, limits, where);
        Input input = new Input(bytes, limits);
        input.readers.outermost(new MapEntries(reader, input.footprint));
        input.letsGo = true;
        if (!(read(input, limits, where) instanceof Map<?, ?>)) {
            throw new DecodeException("is no map", where);
        }
    }

    private static void check(byte[] bytes, Limits limits, String where) {
        if (bytes.length > limits.maxBytes()) {
            throw new DecodeException("is longer than " + limits.maxBytes() + " bytes", where);
        }
    }

    private static Object read(Input input, Limits limits, String where) {
        try {
            Object value = input.readObject();
            if (value == null) {
                throw new DecodeException("is null", where);
            }
            if (input.hasReferences) {
                input.footprint.take((long) input.made * Footprint.REFERENCE);
                Unfolded.check(value, limits.maxMemory());
            }
            return value;
        } catch (DecodeException e) {
            throw e.refusal().where().isEmpty() ? new DecodeException(e.refusal().in(where)) : e;
        } catch (MapEntries.ReferenceException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            // Hessian answers broken bytes with whatever its array accesses and casts throw.
            throw new DecodeException("not Hessian 2: " + e.getMessage(), where, e);
        } catch (StackOverflowError e) {
            // It puts what it has read so far into its messages, and a list may hold itself.
            throw new DecodeException("not Hessian 2, and a value holds itself", where, e);
        }
    }

    /** Reads one object of the type given. */
    static WireObject read(byte[] bytes, Limits limits, WireType type) {
        Object value = read(bytes, limits, type.name());
        if (value instanceof WireObject object && object.type() == type) {
            return object;
        }
        throw new DecodeException("is another type of object", type.name());
    }

    static byte[] write(Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Output output = new Output(bytes, true)) {
            output.writeObject(value);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Writes a map whose values are made one after another and let go of, so that only their bytes
     * take memory.
     *
     * @param maker makes a value of each entry; no two may share a part
     */
    static <V> byte[] writeEntries(Map<String, V> from, BiFunction<String, V, Object> maker) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Output output = new Output(bytes, false)) {
            output.writeMapBegin(ConcurrentHashMap.class.getName());
            for (Map.Entry<String, V> entry : from.entrySet()) {
                output.writeObject(entry.getKey());
                output.writeObject(maker.apply(entry.getKey(), entry.getValue()));
            }
            output.writeMapEnd();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
        return bytes.toByteArray();
    }

    private static final class Output extends Hessian2Output implements AutoCloseable {

        private final boolean refers;

        /**
         * @param refers whether a part that comes again is written as a reference to the first
         */
        Output(ByteArrayOutputStream bytes, boolean refers) {
            super(bytes);
            this.refers = refers;
            setSerializerFactory(new WireWriters());
        }

        /** Most values are these, for which each payload would look up and cache a serializer. */
        @Override
        public void writeObject(@Nullable Object value) throws IOException {
            if (value instanceof String text) {
                writeString(text);
            } else if (value instanceof Boolean flag) {
                writeBoolean(flag);
            } else if (value instanceof Integer whole) {
                writeInt(whole);
            } else if (value instanceof Long whole) {
                writeLong(whole);
            } else if (value instanceof Double number) {
                writeDouble(number);
            } else {
                super.writeObject(value);
            }
        }

        @Override
        public boolean addRef(Object part) throws IOException {
            return refers && super.addRef(part);
        }
    }

    private static final class Input extends Hessian2Input {

        private static final int MAX_KNOWN_TEXTS = 4096;

        private final Whole bytes;
        private final int maxElements;
        private final Footprint footprint;

        /** Texts that were read of late, by their hash: most of them come again and again. */
        private final @Nullable String[] known;

        private final WireReaders readers;

        /** Whether nothing that was read is kept for references to it. */
        private boolean letsGo;

        private int elements;
        private int depth;
        private int made;
        private boolean hasReferences;

        Input(byte[] bytes, Limits limits) {
            this(new Whole(bytes), limits, new Footprint(limits.maxMemory()));
        }

        private Input(Whole bytes, Limits limits, Footprint footprint) {
            super(bytes);
            this.bytes = bytes;
            this.maxElements = limits.maxElements();
            this.footprint = footprint;
            this.known = new String[Math.min(MAX_KNOWN_TEXTS, 16 + bytes.available() / 64)];
            this.readers = new WireReaders(footprint);
            setSerializerFactory(readers);
        }

        @Override
        public Object readObject() throws IOException {
            if (depth == MAX_DEPTH) {
                throw new DecodeException("is nested deeper than " + MAX_DEPTH, "");
            }
            if (elements == maxElements) {
                throw new DecodeException("has more than " + maxElements + " elements", "");
            }
            elements++;
            depth++;
            bytes.sinceElement = 0;
            int madeBefore = made;
            try {
                Object value = super.readObject();
                if (made > madeBefore) {
                    return value;
                }
                if (value instanceof String text) {
                    return shared(text);
                }
                if (value == MapEntries.GONE) {
                    throw new MapEntries.ReferenceException();
                }
                if (isMade(value)) {
                    hasReferences = true;
                } else {
                    footprint.take(Footprint.of(value));
                }
                return value;
            } finally {
                depth--;
            }
        }

        /** The text, or the same one that was read before and takes no more memory. */
        private String shared(String text) {
            int place = Math.floorMod(text.hashCode(), known.length);
            String before = known[place];
            if (text.equals(before)) {
                return before;
            }
            footprint.take(Footprint.of(text));
            if (!PlainText.isWellFormed(text)) {
                // it would not come back from the 1.x form
                throw new DecodeException("has half a surrogate pair", "");
            }
            known[place] = text;
            return text;
        }

        private static boolean isMade(@Nullable Object value) {
            return value instanceof WireObject
                    || value instanceof WireMap
                    || value instanceof WireList;
        }

        /** Each reader calls it once for what it makes, and nobody does for a reference. */
        @Override
        public int addRef(Object ref) {
            made++;
            footprint.take(Footprint.of(ref));
            return super.addRef(letsGo ? MapEntries.GONE : ref);
        }
    }

    /**
     * Says so when the input ends too early. The stock reader takes an end for the end of a list or
     * map, and fills the rest of a string with characters, so a torn payload would pass. Also
     * refuses a text, which the stock reader takes at any length, once it is too long.
     */
    private static final class Whole extends ByteArrayInputStream {

        private int sinceElement;

        Whole(byte[] bytes) {
            super(bytes);
        }

        @Override
        public synchronized int read(byte[] buffer, int offset, int length) {
            int read = super.read(buffer, offset, length);
            if (read < 0) {
                throw new DecodeException("ends too early", "");
            }
            sinceElement += read;
            if (sinceElement > MAX_TEXT) {
                throw new DecodeException("has a text of more than " + MAX_TEXT + " bytes", "");
            }
            return read;
        }
    }
}
