package io.quorate.server.status;

import io.quorate.node.MemberStatus;
import io.quorate.security.SecurityStatus;
import io.quorate.server.cli.Json;
import io.quorate.server.client.MemberShardStatuses;
import java.util.stream.IntStream;

/** A member in {@code status --json}. The form is the same with and without shards. */
final class StatusJson {
    private StatusJson() {
    }

    static Json of(final MemberShardStatuses answer) {
        return new Json().with("id", answer.member().id())
                .with("address", answer.member().address()).with("up", !answer.isSilent())
                .with("version", answer.version().orElse(null))
                .with("security", answer.security() == null ? null : of(answer.security()))
                .with("shards", IntStream.range(0, answer.shards().size())
                        .filter(shard -> answer.of(shard) != null)
                        .mapToObj(shard -> of(shard, answer.of(shard))).toList());
    }

    private static Json of(final int shard, final MemberStatus status) {
        final MemberStatus.Positions at = status.positions();
        final boolean tellsSize = status.state().limitBytes() != 0;
        return new Json().with("shard", shard).with("role", status.role())
                .with("membership", status.memberRole()).with("term", status.term())
                .with("leader", status.leaderId() == 0 ? null : status.leaderId())
                .with("first", at.first()).with("last", at.last()).with("durable", at.durable())
                .with("commit", at.commit()).with("applied", at.applied())
                .with("snapshot", at.snapshot())
                .with("keys", tellsSize ? status.state().items() : null)
                .with("bytes", tellsSize ? status.state().bytes() : null)
                .with("health", status.health()).with("cluster", status.cluster())
                .with("upgrade", status.upgrade()).with("loading", of(status.loading()))
                .with("format", status.formats().inEffect())
                .with("newestFormat", status.formats().newest())
                .with("lastTerm", status.lastTerm());
    }

    private static Json of(final SecurityStatus security) {
        return new Json().with("members", security.members()).with("clients", security.clients())
                .with("key", security.key().isEmpty() ? null : security.key())
                .with("clearTextCount", security.clearTextCount())
                .with("clearText", security.clearText().stream().map(other -> new Json()
                        .with("member", other.memberId() == 0 ? null : other.memberId())
                        .with("address", other.address()).with("reason", other.reason())).toList())
                .with("unproved", security.unproved())
                .with("listRefused", security.hasRefusedList() ? security.refusal() : null);
    }

    private static Json of(final MemberStatus.Loading loading) {
        return loading.bytes() == 0 ? null : new Json().with("bytes", loading.bytes())
                .with("received", loading.receivedBytes())
                .with("restored", loading.restoredBytes());
    }
}
