package org.chancery.features.city.console.devices;

import com.vaadin.flow.router.QueryParameters;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;

/**
 * The state of the devices view, as encoded in its URL.
 *
 * @param device empty for the list
 * @param page zero-based page number
 */
record DevicesViewLocation(String search, int page, String device) {

    static final DevicesViewLocation ALL = new DevicesViewLocation("", 0, "");

    static DevicesViewLocation of(QueryParameters query) {
        return new DevicesViewLocation(
                query.getSingleParameter("q").orElse(""),
                query.getSingleParameter("page")
                        .filter(text -> text.matches("\\d{1,6}"))
                        .map(Integer::parseInt)
                        .orElse(0),
                query.getSingleParameter("device").orElse(""));
    }

    DevicesViewLocation withPage(int newPage) {
        return new DevicesViewLocation(search, newPage, "");
    }

    DevicesViewLocation withDevice(String id) {
        return new DevicesViewLocation(search, page, id);
    }

    String href() {
        StringJoiner query = new StringJoiner("&", "devices?", "").setEmptyValue("devices");
        add(query, "q", search);
        add(query, "page", page == 0 ? "" : "" + page);
        add(query, "device", device);
        return query.toString();
    }

    private static void add(StringJoiner query, String name, String value) {
        if (!value.isEmpty()) {
            query.add(name + "="
                    + URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"));
        }
    }
}
