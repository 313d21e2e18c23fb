package org.chancery.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.chancery.audit.VerifyCommand;
import org.chancery.audit.VerifyOption;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.ExitCodes;
import org.chancery.terminal.SealedFileReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Adapts {@link VerifyCommand} to picocli, which the verifier itself must not depend on. */
@Command(
        name = "verify",
        description = {
            "Verify a sealed PDF, receipt, extract, proof page, case certificate or conformance statement offline.",
            "Several files are cross-checked, since a later record can supersede a case's status."
        },
        exitCodeList = {
            "0:Valid.",
            "1:Not valid, or the statement does not cover `--entry`.",
            "2:The file could not be checked.",
            "3:The statement is authentic and reports findings."
        })
final class VerifySubcommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    /** Not declared as required, because picocli would then also require it before a feature's subcommand. */
    @Parameters(paramLabel = "FILE", description = "The files to verify; at least one.")
    private List<String> files;

    private final CliTerminal terminal;

    private VerifySubcommand(CliTerminal terminal) {
        this.terminal = terminal;
    }

    static CommandSpec create(CliTerminal terminal) {
        CommandSpec spec = CommandSpec.forAnnotatedObject(new VerifySubcommand(terminal));
        for (VerifyOption option : VerifyOption.values()) {
            spec.addOption(OptionSpec.builder(option.flag())
                    .paramLabel(option.label())
                    .description(option.describe(Locale.ENGLISH))
                    .type(option.isRepeatable() ? String[].class : String.class)
                    .build());
        }
        return spec;
    }

    @Override
    public Integer call() throws IOException {
        if (files == null) {
            throw new ParameterException(spec.commandLine(), "Missing required parameter: 'FILE'");
        }
        Map<VerifyOption, List<String>> values = new EnumMap<>(VerifyOption.class);
        for (VerifyOption option : VerifyOption.values()) {
            values.put(option, spec.findOption(option.flag()).stringValues());
        }
        for (String file :
                files.stream().filter(name -> new File(name).isFile()).toList()) {
            for (SealedFileReader reader : ServiceLoader.load(SealedFileReader.class)) {
                Optional<SealedFileReader.Verdict> verdict = reader.read(Path.of(file), terminal);
                if (verdict.isPresent() && files.size() > 1) {
                    throw new ParameterException(spec.commandLine(), "Verify a sealed file on its own: " + file);
                } else if (verdict.isPresent()) {
                    return verifySealed(verdict.get(), values);
                }
            }
        }
        return verify(files, values);
    }

    private int verifySealed(SealedFileReader.Verdict verdict, Map<VerifyOption, List<String>> values)
            throws IOException {
        if (verdict.receipt().isEmpty()) {
            terminal.out().println(verdict.summary());
            return ExitCodes.NEGATIVE;
        }
        Path receipt = Files.createTempFile("chancery-", ".receipt");
        try {
            int code =
                    verify(List.of(Files.write(receipt, verdict.receipt().get()).toString()), values);
            if (code == ExitCodes.OK) {
                terminal.out().println("\n" + verdict.summary());
            }
            return code;
        } finally {
            Files.delete(receipt);
        }
    }

    private int verify(List<String> names, Map<VerifyOption, List<String>> values) {
        return new VerifyCommand(terminal.locale(), terminal.out(), terminal.err()).run(Path.of(""), names, values);
    }
}
