package io.quorate.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** The answer to a GET on loopback; its status is 0 if nobody listens there. */
public record Http(int status, String body) {
    private static final int TIMEOUT_MS = 60_000;

    public static Http get(final int port, final String path) {
        try {
            final HttpURLConnection call = (HttpURLConnection) URI
                    .create("http://127.0.0.1:" + port + path).toURL()
                    .openConnection(Proxy.NO_PROXY);
            call.setReadTimeout(TIMEOUT_MS);
            final int status = call.getResponseCode();
            try (InputStream body = status < 400 ? call.getInputStream() : call.getErrorStream()) {
                return new Http(status, new String(body.readAllBytes(), UTF_8));
            }
        } catch (final IOException e) {
            return new Http(0, e.toString());
        }
    }
}
