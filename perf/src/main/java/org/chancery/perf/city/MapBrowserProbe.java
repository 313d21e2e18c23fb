package org.chancery.perf.city;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.chancery.perf.ChromiumPage;

/** Opens the operator's map in Chromium and records when each alert pin appears. */
final class MapBrowserProbe implements AutoCloseable {

    private static final String SIGN_IN = """
            (() => { const [name, secret] = ['username', 'password'].map(it => document.querySelector(`input[name=${it}]`));
              if (!secret) return false;
              name.value = 'city'; secret.value = 'chancery-demo';
              [name, secret].forEach(it => it.dispatchEvent(new Event('input', {bubbles: true})));
              setTimeout(() => document.querySelector('vaadin-login-form').submit(), 500); return true; })()""";

    private static final String OBSERVE_PINS = """
            document.querySelector('city-stage[data-state=drawn]') != null && (window.pinned = {},
              new MutationObserver(() => document.querySelectorAll('.city-pin[data-kind=alert]')
                .forEach(pin => pinned[pin.dataset.id] ??= Date.now())).observe(document.body, {childList: true, subtree: true}),
              true)""";

    private final ChromiumPage page;

    MapBrowserProbe(String baseUrl, Path profile) throws IOException, InterruptedException {
        page = new ChromiumPage(baseUrl + "/city", profile);
        try {
            page.await(SIGN_IN);
            page.await(OBSERVE_PINS);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns when each pin appeared, by alert id. */
    Map<String, Instant> pinTimes() throws IOException, InterruptedException {
        Map<String, Instant> pinned = new HashMap<>();
        page.evaluate("window.pinned")
                .properties()
                .forEach(pin -> pinned.put(
                        pin.getKey(), Instant.ofEpochMilli(pin.getValue().asLong(0))));
        return pinned;
    }

    Duration cpuTime() {
        return page.cpuTime();
    }

    @Override
    public void close() {
        page.close();
    }
}
