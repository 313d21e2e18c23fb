package org.chancery.console.api;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.chancery.ledger.Checkpoint;
import org.chancery.ledger.Ledger;

/** Wraps an intact ledger and serves altered data to clients. */
final class TamperingLedgerProxy implements InvocationHandler {

    private final Ledger delegate;
    private volatile Tampering tampering = new Tampering() {};

    /** Replaces the data served; by default, returns it unchanged. */
    interface Tampering {
        default byte[] tile(int level, long index, int width, byte[] original) {
            return original;
        }

        default byte[] entries(long index, int width, byte[] original) {
            return original;
        }

        default Checkpoint published(Checkpoint original) {
            return original;
        }
    }

    TamperingLedgerProxy(Ledger delegate) {
        this.delegate = delegate;
    }

    Ledger asLedger() {
        return (Ledger) Proxy.newProxyInstance(Ledger.class.getClassLoader(), new Class<?>[] {Ledger.class}, this);
    }

    void setTampering(Tampering next) {
        tampering = next;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            Object original = method.invoke(delegate, arguments);
            return switch (method.getName()) {
                case "tile" ->
                    tampering.tile((int) arguments[0], (long) arguments[1], (int) arguments[2], (byte[]) original);
                case "entries" -> tampering.entries((long) arguments[0], (int) arguments[1], (byte[]) original);
                case "publishedCheckpoint" -> tampering.published((Checkpoint) original);
                default -> original;
            };
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
