package io.quorate.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The files in {@code deploy/monitoring}. */
final class Monitoring {
    static final Path DIRECTORY = Path.of("deploy", "monitoring");

    private Monitoring() {
    }

    /** The queries of the dashboard, without Grafana's variables. */
    static List<String> panels() throws IOException {
        return new ObjectMapper().readTree(DIRECTORY.resolve("dashboard.json").toFile())
                .findValuesAsString("expr").stream()
                .map(query -> query.replace("$job", "quorate").replace("$__rate_interval", "1m"))
                .toList();
    }

    /** The conditions of the alerts. */
    static List<String> alerts() throws IOException {
        return new YAMLMapper().readTree(DIRECTORY.resolve("alerts.yml").toFile())
                .findValuesAsString("expr");
    }
}
