package io.quorate.typed;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.List;

/** Finds the {@code R} of classes that implement {@link Command} or {@link Query}. */
final class ReplyTypeResolver extends ClassValue<Type> {
    static final ReplyTypeResolver OF_COMMANDS = new ReplyTypeResolver(Command.class);
    static final ReplyTypeResolver OF_QUERIES = new ReplyTypeResolver(Query.class);

    private final Class<?> marker;

    private ReplyTypeResolver(final Class<?> marker) {
        this.marker = marker;
    }

    @Override
    protected Type computeValue(final Class<?> call) {
        final Type reply = find(call);
        if (reply == null || reply instanceof TypeVariable) {
            throw new CodecException(call.getName() + " does not declare its reply type; make it"
                    + " implement " + marker.getSimpleName() + "<Long>, for example");
        }
        return reply;
    }

    /**
     * Returns the type argument that {@code type} or a supertype gives the marker interface; null
     * if none does.
     */
    private Type find(final Type type) {
        if (type instanceof ParameterizedType generic) {
            final Class<?> raw = (Class<?>) generic.getRawType();
            final Type found = raw == marker ? marker.getTypeParameters()[0] : find(raw);
            final int place = found == null ? -1 : List.of(raw.getTypeParameters()).indexOf(found);
            return place < 0 ? found : generic.getActualTypeArguments()[place];
        }
        final Class<?> plain = (Class<?>) type;
        final List<Type> parents = new ArrayList<>(List.of(plain.getGenericInterfaces()));
        if (plain.getGenericSuperclass() != null) {
            parents.add(plain.getGenericSuperclass());
        }
        return parents.stream().map(this::find).filter(found -> found != null).findFirst()
                .orElse(null);
    }
}
