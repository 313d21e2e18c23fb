package org.chancery.features.accounts;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;

/** Gives a generated pack the texts that a release needs. */
final class PlaceholderTexts {

    private PlaceholderTexts() {}

    static ModelFiles addTo(ModelFiles pack) {
        String files = String.join("", pack.texts().values());
        String bundle = Stream.of(
                        Stream.of("title", "guide.fee"),
                        find(files, "userTask id=[\"']([\\w-]+)").map(id -> "element." + id),
                        find(files, "\"key\": ?\"(\\w+)").map(key -> "field." + key))
                .flatMap(keys -> keys)
                .collect(Collectors.joining("=Text\n", "", "=Text\n"));
        Map<String, String> bundles = new HashMap<>();
        find(files, "process id=[\"']([\\w-]+)").forEach(key -> {
            bundles.put(key + "_en.properties", bundle);
            bundles.put(key + "_zh_CN.properties", bundle);
        });
        return pack.with(bundles);
    }

    private static Stream<String> find(String text, String regex) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
