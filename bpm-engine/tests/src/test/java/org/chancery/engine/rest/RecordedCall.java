package org.chancery.engine.rest;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One call from {@code calls.txt}, whose header explains the format.
 *
 * @param status the status that plain Operaton returns
 * @param captures names for use in later calls, mapped to JSON pointers into the response
 * @param differences the locations where the responses are expected to differ
 */
record RecordedCall(
        String user,
        String method,
        String path,
        int status,
        StringBuilder body,
        Map<String, String> captures,
        List<String> differences) {

    static List<RecordedCall> parseAll(String text) {
        List<RecordedCall> calls = new ArrayList<>();
        for (String line : text.split("\n")) {
            String[] words = line.strip().split(" +");
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (!line.startsWith(" ")) {
                calls.add(new RecordedCall(
                        words[0],
                        words[1],
                        words[2],
                        Integer.parseInt(words[4]),
                        new StringBuilder(),
                        new LinkedHashMap<>(),
                        new ArrayList<>()));
            } else if (words[0].equals("keep")) {
                calls.getLast().captures.put(words[1], words[2]);
            } else if (words[0].equals("differs")) {
                String pointers = line.substring(line.indexOf("differs") + "differs".length(), line.indexOf(": "));
                calls.getLast().differences.addAll(List.of(pointers.strip().split(" +")));
            } else {
                calls.getLast().body.append(line.strip());
            }
        }
        return calls;
    }

    @Override
    public String toString() {
        return user + " " + method + " " + path;
    }
}
