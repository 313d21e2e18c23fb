package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import org.chancery.features.registers.RegisterDeclaration;

/** Lets other modules read the public fields of registers on behalf of a process, within their own transaction. */
public record RegisterReader(Connection connection) {

    /** @throws EngineException.NotPermitted if the file is invalid */
    public static RegisterDeclaration parse(String file) {
        return DeclarationParser.parse(file);
    }

    /** Returns a deployed register, if the process may read its public fields. */
    public Optional<RegisterDeclaration> findReadable(String register, String process) {
        return new DeclarationRepository(connection)
                .find(register)
                .filter(declared -> declared.allowsLookup(process))
                .map(DeclarationRepository.Declared::declaration);
    }

    public Optional<RegisterDeclaration> findDeclaration(String register) {
        return new DeclarationRepository(connection).find(register).map(DeclarationRepository.Declared::declaration);
    }

    /** Returns the latest version of the service that owns a deployed register. Its texts translate the register. */
    public String findDefinitionId(String register) {
        DeclarationRepository registers = new DeclarationRepository(connection);
        return registers.definitionId(registers.find(register).orElseThrow());
    }

    /** Returns the public values of an entry's latest version; none if it is absent or closed. It takes no lock. */
    public Map<String, Object> findValues(String register, String key) {
        return new EntryRepository(connection, register)
                .findLatest(key)
                .filter(entry -> !entry.closed())
                .map(EntryVersion::values)
                .orElse(Map.of());
    }
}
