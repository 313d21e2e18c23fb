package org.chancery.features.city.tiles;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MapTileClientTest {

    private static final String PNG = "\u0089PNG\r\n";

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer service;
    private volatile int status = 200;
    private volatile String body = PNG;

    @BeforeEach
    void start() throws IOException {
        service = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI().toString());
                exchange.getResponseHeaders().add("Location", "/elsewhere");
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(ISO_8859_1));
            }
        });
        service.start();
    }

    @AfterEach
    void stop() {
        service.stop(0);
    }

    @Test
    void tileServiceGetsTheTileNumbersAndAWmsGetsTheirBoundsInMetres() throws IOException {
        assertThat(client("/{z}/{x}/{y}.png").find(3, 6, 2).orElseThrow().mediaType())
                .isEqualTo("image/png");
        client("/wms?BBOX={bbox}").find(1, 1, 0);

        assertThat(requests).containsExactly("/3/6/2.png", "/wms?BBOX=0.000,0.000,20037508.343,20037508.343");
    }

    @Test
    void nothingIsRequestedByDefaultOrOutsideTheGrid() throws IOException {
        MapTileClient client = client("/{z}/{x}/{y}");

        assertThat(new MapTileClient(new MapTileProperties("", "", 18)).find(0, 0, 0))
                .isEmpty();
        assertThat(List.of(client.find(19, 0, 0), client.find(-1, 0, 0), client.find(2, 4, 0), client.find(2, 0, -1)))
                .allSatisfy(tile -> assertThat(tile).isEmpty());
        assertThat(requests).isEmpty();
    }

    @Test
    void onlyASmallImageIsRelayedAndErrorsHideTheKey() {
        MapTileClient client = client("/{z}/{x}/{y}?key=secret");

        for (String unusable : List.of("<ServiceExceptionReport/>", "<svg/>", PNG + " ".repeat(1 << 20))) {
            body = unusable;
            assertThatIOException()
                    .isThrownBy(() -> client.find(0, 0, 0))
                    .withNoCause()
                    .withMessageNotContaining("secret");
        }
    }

    @Test
    void redirectIsNotFollowed() {
        status = 302;

        assertThatIOException().isThrownBy(() -> client("/{z}/{x}/{y}").find(0, 0, 0));
        assertThat(requests).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file:///{z}/{x}/{y}",
                "https://a.example/map.png",
                "https://{x}.example/{z}/{y}",
                "https://a.example/{s}/{z}/{x}/{y}"
            })
    void unusableAddressIsRefusedAtStart(String url) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new MapTileProperties(url, "", 18))
                .withMessageContaining("chancery.city.tiles.url");
    }

    private MapTileClient client(String path) {
        return new MapTileClient(
                new MapTileProperties("http://127.0.0.1:" + service.getAddress().getPort() + path, "", 18));
    }
}
