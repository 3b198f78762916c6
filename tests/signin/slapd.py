"""Debian's slapd on loopback, with the attributes of Active Directory that the application reads."""

import os
import socket
import subprocess
from contextlib import contextmanager

from tests.setup.ports import free_port
from tests.waiting import eventually

BASE = "dc=example,dc=jp"
READER, READERS_PASSWORD = f"cn=reader,{BASE}", "yomu-dake"
PASSWORD = "庁内の-kagi"
CODES = ("532", "773", "775")  # the account `code532` is refused with that code of Active Directory
REFUSAL = "80090308: LdapErr: DSID-0C09030B, comment: AcceptSecurityContext error, data {}, v893"
CONFIGURATION = """
include /etc/ldap/schema/core.schema
attributetype (1.2.840.113556.1.4.221 NAME 'sAMAccountName' EQUALITY caseIgnoreMatch
  SUBSTR caseIgnoreSubstringsMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.15)
attributetype (1.2.840.113556.1.4.8 NAME 'userAccountControl' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27)
attributetype (1.2.840.113556.1.4.159 NAME 'accountExpires' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27)
objectclass (1.2.840.113556.1.5.9 NAME 'user' MUST cn
  MAY (sAMAccountName $ accountExpires $ userAccountControl $ userPassword))
objectclass (1.2.840.113556.1.5.8 NAME 'group' MUST cn MAY sAMAccountName)
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload retcode
allow bind_anon_dn
TLSCertificateFile {folder}/server.pem
TLSCertificateKeyFile {folder}/server.key
database mdb
suffix "{base}"
rootdn "cn=manager,{base}"
rootpw kanri-you
directory {folder}
security tls=1
overlay retcode
retcode-parent "ou=codes,{base}"
"""  # bind_anon_dn: as Active Directory, it accepts a name without a password


def certificate(folder, name):
    """A self-signed one for 127.0.0.1."""
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", folder / f"{name}.key"]
    subject = ["-subj", f"/CN={name}", "-addext", "subjectAltName=IP:127.0.0.1"]
    subprocess.run(["openssl", "req", "-x509", *key, *subject, "-out", folder / f"{name}.pem"], capture_output=True)
    return str(folder / f"{name}.pem")


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def served(folder, accounts):
    """Its ldaps:// and ldap:// URLs and its certificate. `accounts`: the userAccountControl of each name."""
    trusted = certificate(folder, "server")
    refusals = "".join(f'retcode-item "cn={code}" 49 op=bind text="{REFUSAL.format(code)}"\n' for code in CODES)
    (folder / "slapd.conf").write_text(CONFIGURATION.format(folder=folder, base=BASE) + refusals)
    entries = [
        f"dn: {BASE}\nobjectClass: dcObject\nobjectClass: organization\no: example\n",
        f"dn: {READER}\nobjectClass: user\nuserPassword: {READERS_PASSWORD}\n",
        *(f"dn: ou={name},{BASE}\nobjectClass: organizationalUnit\n" for name in ("codes", "empty")),
        *(f"dn: cn={code},ou=codes,{BASE}\nobjectClass: user\nsAMAccountName: code{code}\n" for code in CODES),
        *(
            f"dn: cn=見本 {name},{BASE}\nobjectClass: user\nsAMAccountName: {name}\n"
            f"userAccountControl: {flags}\nuserPassword: {PASSWORD}\n"
            for name, flags in accounts.items()
        ),
    ]
    subprocess.run(["/usr/sbin/slapadd", "-f", folder / "slapd.conf"], input="\n".join(entries).encode(), check=True)
    secure, plain = free_port(), free_port()
    urls = f"ldaps://127.0.0.1:{secure}", f"ldap://127.0.0.1:{plain}"
    with subprocess.Popen(["/usr/sbin/slapd", "-d", "0", "-f", folder / "slapd.conf", "-h", " ".join(urls)]) as slapd:
        try:
            eventually(lambda: listens(secure))
            yield *urls, trusted
        finally:
            slapd.terminate()


def change(server, ldif):
    """Change the entries of what `served` gave, as the directory's manager."""
    url, _, trusted = server
    command = ["ldapmodify", "-a", "-x", "-H", url, "-D", f"cn=manager,{BASE}", "-w", "kanri-you"]
    subprocess.run(command, input=ldif.encode(), env=os.environ | {"LDAPTLS_CACERT": trusted}, check=True)
