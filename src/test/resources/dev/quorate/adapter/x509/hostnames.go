// Says for each line of standard input, DNS NAMES|ADDRESSES|HOST, whether Go takes such a certificate for that host.
package main

import (
	"bufio"
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"strings"
)

func main() {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		parts := strings.SplitN(lines.Text(), "|", 3)
		certificate := &x509.Certificate{}
		if parts[0] != "" {
			certificate.DNSNames = []string{parts[0]}
		}
		if parts[1] != "" {
			certificate.IPAddresses = []net.IP{net.ParseIP(parts[1])}
		}
		fmt.Println(certificate.VerifyHostname(parts[2]) == nil)
	}
}
