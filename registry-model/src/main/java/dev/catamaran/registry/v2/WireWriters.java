package dev.catamaran.registry.v2;

import com.caucho.hessian.io.AbstractHessianOutput;
import com.caucho.hessian.io.AbstractSerializer;
import com.caucho.hessian.io.MapSerializer;
import com.caucho.hessian.io.Serializer;
import com.caucho.hessian.io.SerializerFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decides how the parts of a payload are written: under the names that real servers know. */
final class WireWriters extends SerializerFactory {

    private static final Set<Class<?>> PLAIN =
            Set.of(
                    String.class,
                    Boolean.class,
                    Integer.class,
                    Long.class,
                    Double.class,
                    HashMap.class,
                    LinkedHashMap.class,
                    ConcurrentHashMap.class,
                    ArrayList.class,
                    LinkedList.class,
                    HashSet.class);

    private static final Serializer MAPS = new MapWriter();
    private static final Serializer LISTS = new ListWriter();

    /** Each instance has one; the stock factory would search the class again for each payload. */
    private static final Serializer HASH_MAPS = new MapSerializer();

    private final Serializer objects = new ObjectWriter();

    @Override
    @SuppressWarnings("rawtypes")
    public Serializer getSerializer(Class type)
            throws com.caucho.hessian.io.HessianProtocolException {
        if (type == WireObject.class) {
            return objects;
        }
        if (type == WireMap.class) {
            return MAPS;
        }
        if (type == WireList.class) {
            return LISTS;
        }
        if (type == HashMap.class) {
            return HASH_MAPS;
        }
        if (PLAIN.contains(type)) {
            return super.getSerializer(type);
        }
        throw new IllegalArgumentException("no payload holds a " + type.getName());
    }

    private static final class ObjectWriter extends AbstractSerializer {

        /** What was defined for each type: a payload has one definition of it. */
        private final Map<WireType, String[]> defined = new EnumMap<>(WireType.class);

        @Override
        public void writeObject(Object value, AbstractHessianOutput out) throws IOException {
            if (out.addRef(value)) {
                return;
            }
            WireObject object = (WireObject) value;
            WireType type = object.type();
            String[] fields = object.fields();
            if (!Arrays.equals(defined.computeIfAbsent(type, first -> fields), fields)) {
                throw new IllegalArgumentException("two forms of " + type + " in one payload");
            }
            int known = out.writeObjectBegin(type.wireName());
            if (known == -1) {
                out.writeInt(fields.length);
                for (String field : fields) {
                    out.writeString(field);
                }
                out.writeObjectBegin(type.wireName());
            }
            for (int i = 0; i < fields.length; i++) {
                out.writeObject(object.getAt(i));
            }
        }
    }

    /** Writes what was read with the type it was read with. */
    private static final class MapWriter extends AbstractSerializer {

        @Override
        public void writeObject(Object value, AbstractHessianOutput out) throws IOException {
            if (out.addRef(value)) {
                return;
            }
            WireMap map = (WireMap) value;
            out.writeMapBegin(map.type().isEmpty() ? null : map.type());
            for (Map.Entry<Object, @Nullable Object> entry : map.entrySet()) {
                out.writeObject(entry.getKey());
                out.writeObject(entry.getValue());
            }
            out.writeMapEnd();
        }
    }

    /** Writes what was read with the type it was read with. */
    private static final class ListWriter extends AbstractSerializer {

        @Override
        public void writeObject(Object value, AbstractHessianOutput out) throws IOException {
            if (out.addRef(value)) {
                return;
            }
            WireList list = (WireList) value;
            boolean hasEnd =
                    out.writeListBegin(list.size(), list.type().isEmpty() ? null : list.type());
            for (Object element : list) {
                out.writeObject(element);
            }
            if (hasEnd) {
                out.writeListEnd();
            }
        }
    }
}
