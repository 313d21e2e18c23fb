/** Views for applying for a service: the catalogue, the form and the confirmation. */
package org.chancery.console.apply;
