package jobs;

import io.quorate.port.NodeState;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** One member's H2 database: the jobs, and the node's state. Only {@link #commit} commits. */
final class JobTable {
    /** A job; its token is 0 while it is free. */
    record Row(long id, String text, long token) {}

    private interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Writes the node's sessions and timers, one row each, into the open transaction. */
    final NodeState.Changes nodeRecords = new NodeState.Changes() {
        @Override
        public void put(long key, byte[] value) {
            update("merge into node_records values (?, ?)", key, value);
        }

        @Override
        public void remove(long key) {
            update("delete from node_records where id = ?", key);
        }

        @Override
        public void clear() {
            update("delete from node_records");
        }
    };

    private final Connection connection;

    JobTable(Path file) {
        try {
            connection = DriverManager.getConnection(
                    "jdbc:h2:" + file.toAbsolutePath() + ";DB_CLOSE_ON_EXIT=FALSE");
            connection.setAutoCommit(false);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot open " + file, e);
        }
        update("create table if not exists jobs"
                + " (id bigint primary key, text varchar not null, token bigint not null)");
        update("create index if not exists free_jobs on jobs (token, id)");
        update("create table if not exists node (id int primary key, state varbinary not null)");
        update("create table if not exists node_records"
                + " (id bigint primary key, bytes varbinary not null)");
    }

    void insert(Row job) {
        update("insert into jobs values (?, ?, ?)", job.id(), job.text(), job.token());
    }

    void setToken(long id, long token) {
        update("update jobs set token = ? where id = ?", token, id);
    }

    /** Returns whether the job was there, with that token. */
    boolean delete(long id, long token) {
        return update("delete from jobs where id = ? and token = ?", id, token) == 1;
    }

    /** Each query orders its rows: all members must get the same ones. */
    List<Row> oldestFree() {
        return select("select * from jobs where token = 0 order by token, id limit 1",
                JobTable::row);
    }

    List<Row> all() {
        return select("select * from jobs order by id", JobTable::row);
    }

    long count() {
        return select("select count(*) from jobs", row -> row.getLong(1)).get(0);
    }

    long countMatches(String pattern) {
        return select("select count(*) from jobs where regexp_like(text, ?)",
                row -> row.getLong(1), pattern).get(0);
    }

    /** Commits too, as every change of H2's schema does. */
    void indexTexts() {
        update("create index if not exists texts on jobs (text)");
    }

    void clear() {
        update("delete from jobs");
        update("delete from node");
    }

    /** The head of the node's state as it was committed last; null if there is none. */
    byte[] nodeState() {
        return select("select state from node", row -> row.getBytes(1)).stream().findFirst()
                .orElse(null);
    }

    void forEachNodeRecord(BiConsumer<Long, byte[]> visitor) {
        select("select * from node_records", row -> Map.entry(row.getLong(1), row.getBytes(2)))
                .forEach(record -> visitor.accept(record.getKey(), record.getValue()));
    }

    /** Commits the jobs, the node's records and their head in one transaction. */
    void commit(byte[] head) {
        update("merge into node values (1, ?)", (Object) head);
        update("commit");
    }

    /** Drops what is not committed: the log has it. */
    void close() throws SQLException {
        try (connection) {
            connection.rollback();
        }
    }

    private static Row row(ResultSet row) throws SQLException {
        return new Row(row.getLong("id"), row.getString("text"), row.getLong("token"));
    }

    private PreparedStatement prepare(String sql, Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        return statement;
    }

    private int update(String sql, Object... values) {
        try (PreparedStatement statement = prepare(sql, values)) {
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);     // stops this member; the others go on
        }
    }

    private <T> List<T> select(String sql, Reader<T> reader, Object... values) {
        try (PreparedStatement statement = prepare(sql, values);
                ResultSet rows = statement.executeQuery()) {
            List<T> found = new ArrayList<>();
            while (rows.next()) {
                found.add(reader.read(rows));
            }
            return found;
        } catch (SQLException e) {
            throw new IllegalStateException(sql, e);
        }
    }
}
