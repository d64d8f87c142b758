package dev.quorate.console.run;

import dev.quorate.session.Protection;

/**
 * The safeguards for lines that change something.
 *
 * @param audit records them
 * @param protection knows whether their context is protected
 */
public record Safeguards(AuditTrail audit, Protection protection) {}
