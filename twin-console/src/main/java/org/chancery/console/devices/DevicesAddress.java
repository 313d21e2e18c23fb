package org.chancery.console.devices;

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
record DevicesAddress(String sought, int page, String device) {

    static final DevicesAddress ALL = new DevicesAddress("", 0, "");

    static DevicesAddress of(QueryParameters query) {
        return new DevicesAddress(
                query.getSingleParameter("q").orElse(""),
                query.getSingleParameter("page")
                        .filter(text -> text.matches("\\d{1,6}"))
                        .map(Integer::parseInt)
                        .orElse(0),
                query.getSingleParameter("device").orElse(""));
    }

    DevicesAddress on(int other) {
        return new DevicesAddress(sought, other, "");
    }

    DevicesAddress at(String id) {
        return new DevicesAddress(sought, page, id);
    }

    String href() {
        StringJoiner query = new StringJoiner("&", "devices?", "").setEmptyValue("devices");
        add(query, "q", sought);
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
