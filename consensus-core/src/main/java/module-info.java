/**
 * Raft, the member that runs it, its client and its ports. API.md lists the exported types, and
 * {@link io.quorate.JvmFlags} has the flags for the module path.
 */
// Agrona has no descriptor, and the modules that get internal packages are built after this one.
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic", "module"})
module io.quorate.core {
    requires transitive org.agrona;
    requires transitive java.management;

    exports io.quorate;
    exports io.quorate.backup;
    exports io.quorate.client;
    exports io.quorate.detector;
    exports io.quorate.jmx;
    exports io.quorate.kv;
    exports io.quorate.liveness;
    exports io.quorate.node;
    exports io.quorate.port;
    exports io.quorate.raft;
    exports io.quorate.security;
    exports io.quorate.session;
    exports io.quorate.shard;
    exports io.quorate.storage.mapped;
    exports io.quorate.storage.memory;
    exports io.quorate.storage.segment;
    exports io.quorate.transport.loopback;
    exports io.quorate.typed;
    exports io.quorate.wire;

    exports io.quorate.internal.abilities to io.quorate.locks, io.quorate.sim;
    exports io.quorate.internal.calls to io.quorate.locks, io.quorate.sim;
    exports io.quorate.internal.checkpoint to io.quorate.locks;
    exports io.quorate.internal.detector to io.quorate.sim;
    exports io.quorate.internal.disk to io.quorate.storage.chronicle;
    exports io.quorate.internal.files to io.quorate.storage.chronicle, io.quorate.transport.aeron;
    exports io.quorate.internal.frames to io.quorate.sim, io.quorate.transport.aeron;
    exports io.quorate.internal.links to io.quorate.transport.aeron;
    exports io.quorate.internal.liveness to io.quorate.locks;
    exports io.quorate.internal.memory to io.quorate.sim;
    exports io.quorate.internal.messages to io.quorate.sim;
    exports io.quorate.internal.node.config to io.quorate.junit;
    exports io.quorate.internal.node.member to io.quorate.junit, io.quorate.sim;
    exports io.quorate.internal.node.parts to io.quorate.sim;
    exports io.quorate.internal.node.standin to io.quorate.sim;
    exports io.quorate.internal.operator to io.quorate.sim;
    exports io.quorate.internal.os to io.quorate.transport.aeron;
    exports io.quorate.internal.ports to io.quorate.locks, io.quorate.sim;
    exports io.quorate.internal.raft to io.quorate.sim;
    exports io.quorate.internal.sealing to io.quorate.transport.aeron, io.quorate.transport.tcp;
    exports io.quorate.internal.sessions to io.quorate.locks, io.quorate.sim;
    exports io.quorate.internal.sockets to io.quorate.junit, io.quorate.locks,
            io.quorate.transport.aeron, io.quorate.transport.tcp;
    exports io.quorate.internal.threads to io.quorate.locks, io.quorate.transport.aeron;
    exports io.quorate.internal.typed to io.quorate.sim;
    exports io.quorate.internal.waits to io.quorate.junit, io.quorate.locks;

    uses io.quorate.port.LivenessFactory;
    uses io.quorate.port.StorageFactory;
    uses io.quorate.port.TransportFactory;

    provides io.quorate.port.LivenessFactory with io.quorate.liveness.TcpLivenessFactory;
    provides io.quorate.port.StorageFactory with io.quorate.storage.memory.MemoryStorageFactory,
            io.quorate.storage.mapped.MappedStorageFactory;
    provides io.quorate.port.TransportFactory
            with io.quorate.transport.loopback.LoopbackTransportFactory;
}
