package org.chancery.ledger.verify;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The command line of {@link VerifyCommand}.
 *
 * @param files the files to verify and cross-check
 * @param history {@code --keys}
 * @param required {@code --require}
 */
record VerifyOptions(
        List<Path> files,
        Optional<String> key,
        Optional<Path> keyFile,
        Optional<Path> policy,
        Optional<Path> history,
        Optional<Path> officers,
        Set<SignatureAlgorithm> required,
        Optional<ZoneId> zone,
        Optional<Path> model) {

    static VerifyOptions parse(List<String> arguments) throws CannotVerifyException {
        List<Path> files = new ArrayList<>();
        Optional<String> key = Optional.empty();
        Optional<Path> keyFile = Optional.empty();
        Optional<Path> policy = Optional.empty();
        Optional<ZoneId> zone = Optional.empty();
        Optional<Path> model = Optional.empty();
        Optional<Path> history = Optional.empty();
        Optional<Path> officers = Optional.empty();
        Set<SignatureAlgorithm> required = EnumSet.noneOf(SignatureAlgorithm.class);
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            boolean option = argument.equals("--key") || argument.equals("--key-file");
            if (argument.equals("--policy") && i + 1 < arguments.size() && policy.isEmpty()) {
                policy = Optional.of(Path.of(arguments.get(++i)));
            } else if (argument.equals("--keys") && i + 1 < arguments.size() && history.isEmpty()) {
                history = Optional.of(Path.of(arguments.get(++i)));
            } else if (argument.equals("--model") && i + 1 < arguments.size() && model.isEmpty()) {
                model = Optional.of(Path.of(arguments.get(++i)));
            } else if (argument.equals("--officers") && i + 1 < arguments.size() && officers.isEmpty()) {
                officers = Optional.of(Path.of(arguments.get(++i)));
            } else if (argument.equals("--require") && i + 1 < arguments.size()) {
                String label = arguments.get(++i);
                required.add(SignatureAlgorithm.of(label)
                        .orElseThrow(() -> new CannotVerifyException("error.algorithm", label)));
            } else if (argument.equals("--zone") && i + 1 < arguments.size() && zone.isEmpty()) {
                zone = CommittedValueFormatter.parseZone(arguments.get(++i));
                if (zone.isEmpty()) {
                    throw new CannotVerifyException("error.zone", arguments.get(i));
                }
            } else if (option && i + 1 < arguments.size() && key.isEmpty() && keyFile.isEmpty()) {
                String value = arguments.get(++i);
                key = argument.equals("--key") ? Optional.of(value) : key;
                keyFile = argument.equals("--key-file") ? Optional.of(Path.of(value)) : keyFile;
            } else if (!argument.startsWith("-")) {
                files.add(Path.of(argument));
            } else {
                throw new CannotVerifyException("error.option", argument);
            }
        }
        if (files.isEmpty()) {
            throw new CannotVerifyException("error.option", "");
        }
        return new VerifyOptions(files, key, keyFile, policy, history, officers, required, zone, model);
    }
}
