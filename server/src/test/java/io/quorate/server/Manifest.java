package io.quorate.server;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** A manifest of Kubernetes, read more strictly than its own server does. */
final class Manifest {
    private static final Map<String, Class<? extends HasMetadata>> KINDS = Map.of(
            "v1 Service", Service.class,
            "apps/v1 StatefulSet", StatefulSet.class,
            "policy/v1 PodDisruptionBudget", PodDisruptionBudget.class);
    private static final YAMLMapper MAPPER = YAMLMapper.builder()
            .annotationIntrospector(new Strict())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)    // further documents
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    private final List<HasMetadata> objects = new ArrayList<>();

    /** The model would keep a field that it does not know; here it is an error. */
    private static final class Strict extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasAnySetter(final MapperConfig<?> config, final Annotated member) {
            return false;
        }
    }

    /**
     * The objects that a text describes.
     *
     * @throws JacksonException naming a field that is unknown, of another type or there twice
     */
    Manifest(final String text) {
        for (final JsonNode document : MAPPER.readerFor(JsonNode.class)
                .<JsonNode>readValues(text).readAll()) {
            final String kind = document.path("apiVersion").asString() + " "
                    + document.path("kind").asString();
            if (!KINDS.containsKey(kind)) {
                throw new IllegalArgumentException("a document is of the kind " + kind
                        + ", not one of " + KINDS.keySet());
            }
            objects.add(MAPPER.treeToValue(document, KINDS.get(kind)));
        }
    }

    /** All of that kind. */
    <T extends HasMetadata> List<T> all(final Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The only one of its kind. */
    <T extends HasMetadata> T the(final Class<T> kind) {
        final List<T> all = all(kind);
        if (all.size() != 1) {
            throw new AssertionError(all.size() + " of " + kind.getSimpleName());
        }
        return all.get(0);
    }
}
