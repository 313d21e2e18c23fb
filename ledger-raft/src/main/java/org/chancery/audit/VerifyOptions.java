package org.chancery.audit;

import java.nio.file.Path;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.SignatureAlgorithm;

/**
 * The validated arguments of {@link org.chancery.audit.VerifyCommand}.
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
        Optional<Path> members,
        Set<SignatureAlgorithm> required,
        Optional<ZoneId> zone,
        Optional<Path> model,
        Optional<Path> findings,
        OptionalLong entry) {

    static VerifyOptions of(List<String> files, Map<VerifyOption, List<String>> values) throws CannotVerifyException {
        Function<VerifyOption, Optional<String>> value =
                option -> values.getOrDefault(option, List.of()).stream().findFirst();
        Optional<String> key = value.apply(VerifyOption.KEY);
        if (key.isPresent() && value.apply(VerifyOption.KEY_FILE).isPresent()) {
            throw new CannotVerifyException("error.key.twice");
        }
        Set<SignatureAlgorithm> required = EnumSet.noneOf(SignatureAlgorithm.class);
        for (String label : values.getOrDefault(VerifyOption.REQUIRE, List.of())) {
            required.add(SignatureAlgorithm.of(label)
                    .orElseThrow(() -> new CannotVerifyException("error.algorithm", label)));
        }
        Optional<String> zone = value.apply(VerifyOption.ZONE);
        if (zone.isPresent() && CommittedValueFormatter.parseZone(zone.get()).isEmpty()) {
            throw new CannotVerifyException("error.zone", zone.get());
        }
        Optional<String> entry = value.apply(VerifyOption.ENTRY);
        if (entry.isPresent() && CanonicalParser.number(entry.get()).isEmpty()) {
            throw new CannotVerifyException("error.option", "--entry " + entry.get());
        }
        return new VerifyOptions(
                files.stream().map(Path::of).toList(),
                key,
                value.apply(VerifyOption.KEY_FILE).map(Path::of),
                value.apply(VerifyOption.POLICY).map(Path::of),
                value.apply(VerifyOption.KEYS).map(Path::of),
                value.apply(VerifyOption.OFFICERS).map(Path::of),
                value.apply(VerifyOption.MEMBERS).map(Path::of),
                required,
                zone.flatMap(CommittedValueFormatter::parseZone),
                value.apply(VerifyOption.MODEL).map(Path::of),
                value.apply(VerifyOption.FINDINGS).map(Path::of),
                entry.map(CanonicalParser::number).orElseGet(OptionalLong::empty));
    }

    /** Lists the options that say whom to trust, with absolute paths. */
    String trustAnchor(Path directory) {
        return Stream.of(
                        policy.map(file -> "--policy " + directory.resolve(file).toAbsolutePath()),
                        keyFile.map(
                                file -> "--key-file " + directory.resolve(file).toAbsolutePath()),
                        key.map("--key "::concat))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
    }
}
