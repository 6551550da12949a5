package stock;

import io.quorate.micrometer.QuorateMetrics;
import io.quorate.node.ClusterConfig;
import io.quorate.node.ClusterHealth;
import io.quorate.node.RaftNode;
import io.quorate.typed.Codec;
import io.quorate.typed.TypedClient;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;

/** One member of a replicated stock. Spring closes the beans: the client first, then the node. */
@SpringBootApplication
public class StockApplication {
    @Bean
    ClusterConfig cluster(@Value("${quorate.addresses}") String[] addresses) {
        return ClusterConfig.of(6, addresses);
    }

    @Bean
    RaftNode node(ClusterConfig cluster, @Value("${quorate.member}") int id,
            @Value("${quorate.directory}") String directory,
            @Value("${quorate.found:false}") boolean isFounding) {
        RaftNode node = RaftNode.launch(cluster.node(id).directory(Path.of(directory)).build(),
                new Stock());
        try {
            if (isFounding) {
                node.found().join();             // fails if the cluster exists
            }
            return node;
        } catch (CompletionException e) {
            node.close();
            throw e;
        }
    }

    @Bean
    @DependsOn("node")
    TypedClient client(ClusterConfig cluster) {
        return TypedClient.connect(cluster, Codec.records());
    }

    @Bean
    QuorateMetrics quorateMetrics(RaftNode node) {
        return new QuorateMetrics(node);
    }

    @Bean
    HealthIndicator quorate(RaftNode node) {
        return () -> {
            boolean isUp = node.isRunning() && node.clusterHealth() != ClusterHealth.RED;
            return (isUp ? Health.up() : Health.down())
                    .withDetail("explanation", node.explain().toString().lines().toList())
                    .build();
        };
    }

    public static void main(String[] args) {
        SpringApplication.run(StockApplication.class, args);
    }
}
